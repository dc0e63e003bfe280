package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.inlay.protocol.sentry.v1.CAGrpc;
import io.grpc.Channel;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A blocked event loop stops all of its calls, so each method that calls one of the {@link WaitingMethods} is listed with the reason why
 * no event loop gets there. That is all this sees: files, sockets, JDBC, what libraries do inside and who calls a listed method are left
 * to BlockHound.
 */
@AnalyzeClasses(packages = "dev.inlay", importOptions = DoNotIncludeTests.class)
class BlockingCallsTests {

    private static final Path EXEMPTIONS = Path.of("src", "test", "resources", "blocking-calls.properties");
    private static final String EXAMPLE = "architecture.BlockingCallsTests$Example";

    @ArchTest
    static void onlyListedMethodsCallAMethodThatWaits(JavaClasses classes) throws IOException {
        Properties listed = new Properties();
        try (Reader reader = Files.newBufferedReader(EXEMPTIONS)) {
            listed.load(reader);
        }
        List<JavaCodeUnitAccess<?>> calls = waitingCalls(classes)
                // The compatibility kits are tests, which wait for what they check.
                .filter(call -> !origin(call).startsWith("testkit."))
                // Generated code has blocking stubs; whoever creates one is found.
                .filter(call -> !origin(call).startsWith("protocol."))
                .toList();

        check(calls, listed.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, listed::getProperty)));
    }

    @Test
    void everyKindOfWaitingIsFoundAlsoInLambdasAndMethodReferences() {
        assertThat(waitingCalls(example()).map(JavaCodeUnitAccess::getName))
                .containsExactlyInAnyOrder(
                        "block",
                        "toIterable",
                        "get",
                        "join",
                        "sleep",
                        "join",
                        "wait",
                        "await",
                        "acquire",
                        "take",
                        "poll",
                        "sync",
                        "awaitTermination",
                        "newBlockingStub");
        assertThat(waitingCalls(example()).map(BlockingCallsTests::origin)).containsOnly(EXAMPLE + "#waits");
    }

    @Test
    void anExemptionMustBeThereHaveAReasonAndBeNeeded() {
        List<JavaCodeUnitAccess<?>> calls = waitingCalls(example()).toList();

        check(calls, Map.of(EXAMPLE + "#waits", "a reason"));
        assertThatThrownBy(() -> check(calls, Map.of())).hasMessageContainingAll(EXAMPLE + "#waits", "Mono.block");
        assertThatThrownBy(() -> check(calls, Map.of(EXAMPLE + "#waits", ""))).hasMessageContaining("reason");
        assertThatThrownBy(() -> check(calls, Map.of(EXAMPLE + "#waits", "a reason", EXAMPLE + "#goesOn", "a reason")))
                .hasMessageContainingAll("no longer", EXAMPLE + "#goesOn");
    }

    private static void check(List<JavaCodeUnitAccess<?>> calls, Map<String, String> exemptions) {
        Set<String> origins = calls.stream().map(BlockingCallsTests::origin).collect(Collectors.toSet());

        assertThat(calls.stream()
                        .filter(call -> !exemptions.containsKey(origin(call)))
                        .map(call -> "%s calls %s.%s %s"
                                .formatted(
                                        origin(call),
                                        call.getTargetOwner().getSimpleName(),
                                        call.getName(),
                                        call.getSourceCodeLocation()))
                        .sorted())
                .as("do not wait; or, if no event loop gets there, say why in %s", EXEMPTIONS)
                .isEmpty();
        assertThat(exemptions.keySet().stream().filter(method -> !origins.contains(method)))
                .as("these no longer wait: remove them from %s", EXEMPTIONS)
                .isEmpty();
        assertThat(exemptions)
                .allSatisfy((method, reason) ->
                        assertThat(reason).as("the reason for %s", method).isNotBlank());
    }

    private static Stream<JavaCodeUnitAccess<?>> waitingCalls(JavaClasses classes) {
        return classes.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(WaitingMethods::isTargetOf);
    }

    /** A lambda counts as the method around it. */
    private static String origin(JavaCodeUnitAccess<?> call) {
        return call.getOriginOwner().getName().substring("dev.inlay.".length()) + "#"
                + call.getOrigin().getName();
    }

    private static JavaClasses example() {
        return new ClassFileImporter().importClasses(Example.class);
    }

    interface Example {

        default void waits(CompletableFuture<String> future, LinkedBlockingQueue<String> queue, ChannelFuture written)
                throws Exception {
            Mono.fromRunnable(() -> Mono.empty().block()).subscribe();
            Flux.empty().toIterable().forEach(System.out::println);
            queue.add(future.get());
            Mono.fromSupplier(future::join).subscribe();
            Thread.sleep(1);
            Thread.currentThread().join();
            while (queue.isEmpty()) {
                queue.wait();
            }
            new CountDownLatch(1).await();
            new Semaphore(0).acquire();
            queue.take();
            queue.poll(1, TimeUnit.SECONDS);
            written.sync();
            executor().awaitTermination(1, TimeUnit.SECONDS);
            queue.add(CAGrpc.newBlockingStub(channel()).getChannel().authority());
        }

        default boolean goesOn(CompletableFuture<String> future, LinkedBlockingQueue<String> queue) {
            return queue.offer(String.join(",", future.getNow(""), queue.poll())) && new Semaphore(0).tryAcquire();
        }

        ExecutorService executor();

        Channel channel();
    }
}
