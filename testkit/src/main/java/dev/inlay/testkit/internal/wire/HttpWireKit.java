package dev.inlay.testkit.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.inlay.testkit.internal.controlplane.FakePlacement;
import dev.inlay.testkit.internal.controlplane.FakeScheduler;
import dev.inlay.testkit.internal.wire.WireFile.Message;
import dev.inlay.testkit.internal.wire.WireFile.WireExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the HTTP API of a runtime: sends the requests of all {@code .wire} files and compares the responses. A test
 * extends this class and starts the runtime, a fresh one for each file.
 */
public abstract class HttpWireKit {

    private static final List<String> FILES = List.of(
            "state.wire",
            "transactions.wire",
            "publish.wire",
            "invoke.wire",
            "secrets.wire",
            "bindings.wire",
            "crypto.wire",
            "conversation.wire",
            "runtime.wire",
            "unconfigured.wire",
            "jobs.wire",
            "actors.wire",
            "token-and-origins.wire",
            "limits.wire",
            "denied.wire",
            "allowed.wire");

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private @Nullable WireTarget open;
    private @Nullable WireFile opened;
    private final List<Runnable> controlPlane = new ArrayList<>();

    /** Starts a runtime; blocks until it is ready. */
    protected abstract WireTarget start(WireSetup setup) throws IOException;

    /** Whether the runtime is daprd, some of whose responses are expected to differ. */
    protected boolean isDaprd() {
        return false;
    }

    /** Whether the runtime has the components of {@code inlay-component-crypto}. */
    protected boolean hasCryptography() {
        return false;
    }

    @TestFactory
    final Stream<DynamicContainer> every_request_gets_the_expected_response() {
        // Dapr has no lock store or configuration store without a server.
        return Stream.concat(FILES.stream(), isDaprd() ? Stream.empty() : Stream.of("locks.wire", "configuration.wire"))
                .filter(file -> hasCryptography() || !file.equals("crypto.wire"))
                .map(WireFile::read)
                .map(file -> dynamicContainer(
                        file.name(),
                        file.cases().stream()
                                .map(each -> dynamicTest(each.title(), () -> play(file, each.exchanges())))));
    }

    @AfterEach
    final void stop() {
        WireTarget running = open;
        open = null;
        opened = null;
        if (running != null) {
            running.close();
        }
        controlPlane.forEach(Runnable::run);
        controlPlane.clear();
    }

    private void play(WireFile file, List<WireExchange> exchanges) throws IOException {
        WireTarget target = open;
        if (target == null || opened != file) {
            stop();
            target = startWithControlPlane(file.setup());
            open = target;
            opened = file;
        }
        Variables variables = new Variables(target.variables());
        for (WireExchange exchange : exchanges) {
            WireReply reply = send(target, exchange.request(), variables);
            check(file.name() + ":" + exchange.line(), exchange.expectedOf(isDaprd()), reply, variables);
        }
    }

    private WireTarget startWithControlPlane(WireSetup setup) throws IOException {
        if (setup.needsScheduler()) {
            FakeScheduler scheduler = new FakeScheduler();
            controlPlane.add(scheduler::close);
            setup.setSchedulerAddress(scheduler.address());
        }
        if (setup.actorTypes().isEmpty()) {
            return start(setup);
        }
        FakePlacement placement = new FakePlacement();
        controlPlane.add(placement::close);
        setup.setPlacementAddress(placement.address());
        WireTarget target = start(setup);
        setup.actorTypes().forEach(type -> placement.awaitHost(type, LIMIT));
        return target;
    }

    private static WireReply send(WireTarget target, Message request, Variables variables) throws IOException {
        List<String> fields = new ArrayList<>();
        InetSocketAddress address = target.api();
        for (String field : request.fields()) {
            if (field.equals(":port: public")) {
                address = target.publicPort();
            } else {
                fields.add(variables.fill(field));
            }
        }
        String body = request.body() == null ? "" : variables.fill(request.body());
        return new WireClient(address)
                .send(variables.fill(request.start()), fields, body.getBytes(StandardCharsets.UTF_8));
    }

    private static void check(String place, Message expected, WireReply reply, Variables variables) {
        assertThat(reply.status())
                .as("status of %s, which came with %s and %s", place, reply.fields(), reply.body())
                .isEqualTo(Integer.parseInt(expected.start()));
        for (String field : expected.fields()) {
            if (field.startsWith("!")) {
                assertThat(reply.all(field.substring(1)))
                        .as("%s of %s", field, place)
                        .isEmpty();
            } else {
                int colon = field.indexOf(':');
                String value = field.substring(colon + 1).strip();
                assertThat(reply.all(field.substring(0, colon)))
                        .as("%s of %s", field, place)
                        .anyMatch(each -> variables.matches(value, each));
            }
        }
        String body = expected.body() == null ? "" : variables.fillKnown(expected.body());
        boolean json = JsonMatch.isJson(body) && JsonMatch.isJson(reply.body());
        boolean same = json
                ? new JsonMatch(variables).matches(body, reply.body())
                : variables.matches(body.strip(), reply.body().strip());
        assertThat(same)
                .as("%s%nexpected body: %s%nactual body:   %s", place, body, reply.body())
                .isTrue();
    }
}
