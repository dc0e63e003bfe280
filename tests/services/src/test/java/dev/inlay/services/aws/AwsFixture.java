package dev.inlay.services.aws;

import static dev.inlay.testkit.internal.component.Calls.await;

import dev.inlay.component.Component;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Opens components on the shared server, and closes them after each test. */
final class AwsFixture implements AfterEachCallback {

    final MotoServer server = MotoServer.shared();

    private final List<Component> opened = new ArrayList<>();

    TestManifest manifest(String type) {
        return TestManifest.of(type).with(server.fields());
    }

    <C extends Component> C open(TestManifest manifest, Class<C> kind) {
        C component = manifest.create(kind);
        opened.add(component);
        await(component.init());
        return component;
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .atMost(Calls.TIMEOUT)
                .untilAsserted(assertion);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        server.passAll();
        opened.forEach(component -> await(component.close()));
    }
}
