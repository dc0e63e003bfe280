package dev.inlay.architecture;

import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The methods that wait for another thread, a process or the time. {@code Lock.lock} is not among them: BlockHound accepts it too. */
final class WaitingMethods {

    private static final String CONCURRENT = "java.util.concurrent.";

    private static final Map<String, List<String>> ALWAYS = ownersByName(
            "reactor.core.publisher.Mono block blockOptional",
            "reactor.core.publisher.Flux blockFirst blockLast toIterable toStream",
            "reactor.netty.DisposableChannel disposeNow",
            "reactor.netty.transport.Transport bindNow bindUntilJavaShutdown connectNow",
            "io.netty.util.concurrent.Future sync syncUninterruptibly await awaitUninterruptibly",
            "io.grpc.Server awaitTermination",
            "io.grpc.ManagedChannel awaitTermination",
            "io.grpc.stub.ClientCalls blockingUnaryCall blockingServerStreamingCall",
            "java.lang.Object wait",
            "java.lang.Thread sleep join",
            "java.lang.Process waitFor",
            "java.net.http.HttpClient send",
            "java.nio.file.WatchService take",
            CONCURRENT + "Future get join",
            CONCURRENT + "ExecutorService awaitTermination invokeAll invokeAny",
            CONCURRENT + "CompletionService take",
            CONCURRENT + "CountDownLatch await",
            CONCURRENT + "CyclicBarrier await",
            CONCURRENT + "Phaser arriveAndAwaitAdvance awaitAdvance awaitAdvanceInterruptibly",
            CONCURRENT + "Exchanger exchange",
            CONCURRENT + "Semaphore acquire acquireUninterruptibly",
            CONCURRENT + "BlockingQueue put take putFirst putLast takeFirst takeLast transfer",
            CONCURRENT + "TimeUnit sleep timedJoin timedWait",
            CONCURRENT + "locks.Condition await awaitNanos awaitUninterruptibly awaitUntil",
            CONCURRENT + "locks.LockSupport park parkNanos parkUntil");

    private static final Map<String, List<String>> WITH_A_TIMEOUT = ownersByName(
            "java.nio.file.WatchService poll",
            CONCURRENT + "CompletionService poll",
            CONCURRENT + "Semaphore tryAcquire",
            CONCURRENT + "BlockingQueue offer poll offerFirst offerLast pollFirst pollLast tryTransfer",
            CONCURRENT + "locks.Lock tryLock");

    /** These stand for the methods of the stubs that they create. */
    private static final List<String> GRPC_STUBS = List.of("newBlockingStub", "newBlockingV2Stub");

    private WaitingMethods() {}

    static boolean isTargetOf(JavaCodeUnitAccess<?> call) {
        return isIn(ALWAYS, call)
                || GRPC_STUBS.contains(call.getName())
                || (isIn(WITH_A_TIMEOUT, call) && hasTimeout(call));
    }

    private static boolean isIn(Map<String, List<String>> methods, JavaCodeUnitAccess<?> call) {
        return methods.getOrDefault(call.getName(), List.of()).stream().anyMatch(call.getTargetOwner()::isAssignableTo);
    }

    private static boolean hasTimeout(JavaCodeUnitAccess<?> call) {
        return call.getTarget().getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(TimeUnit.class));
    }

    /** Each line has a type, which stands for its subtypes too, and names of their methods. */
    private static Map<String, List<String>> ownersByName(String... lines) {
        return Arrays.stream(lines)
                .map(line -> List.of(line.split(" ")))
                .flatMap(words -> words.stream().skip(1).map(name -> Map.entry(name, words.get(0))))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
