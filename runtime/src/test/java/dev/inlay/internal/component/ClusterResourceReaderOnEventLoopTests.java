package dev.inlay.internal.component;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The operator's manifests arrive on an event loop. */
class ClusterResourceReaderOnEventLoopTests {

    /** With classes that are loaded again, because other tests have initialized those of this JVM. */
    @Test
    void theFirstManifestOfAProcessIsReadWithoutBlocking() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Callable<?> reading = (Callable<?>)
                    loader.loadClass(Reading.class.getName()).getConstructor().newInstance();

            Object name = Mono.fromCallable(reading)
                    .subscribeOn(Schedulers.parallel())
                    .block(Duration.ofSeconds(60));

            assertThat(name).isEqualTo("statestore");
        }
    }

    public static final class Reading implements Callable<String> {

        private final ClusterResourceReader reader = new ClusterResourceReader(new AppIdentity("orders", "shop"));

        @Override
        public String call() {
            String json = """
                {"metadata":{"name":"statestore"},"spec":{"type":"state.redis","version":"v1"}}""";
            return reader.read(ResourceKind.COMPONENT, "dapr.io/v1alpha1", json.getBytes(UTF_8))
                    .name();
        }
    }
}
