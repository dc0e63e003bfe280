package dev.inlay.spring.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.mock.env.MockEnvironment;

class ClassPreloadListenerTests {

    private static final String LIST = "META-INF/inlay/startup-classes";
    private static final String[] NO_ARGUMENTS = {};
    private static final AtomicBoolean IS_INITIALIZED = new AtomicBoolean();

    private final SpringApplication application = new SpringApplication(ClassPreloadListenerTests.class);
    private final MockEnvironment environment = new MockEnvironment();
    private final Map<String, String> lists = new HashMap<>();
    private final List<String> requested = new ArrayList<>();
    private final List<Runnable> background = new ArrayList<>();
    private final ClassPreloadListener listener =
            new ClassPreloadListener(new RecordingLoader(), () -> true, background::add);

    @Test
    void everyApplicationHasTheListener() {
        assertThat(application.getListeners()).hasAtLeastOneElementOfType(ClassPreloadListener.class);
    }

    @Test
    void loadsTheClassesOfBothStartersInTheBackground() {
        lists.put(LIST, "# a comment\njava.util.BitSet\njava.util.Stack\n");
        lists.put(LIST + "-complete", "java.util.Timer\n");

        begin();
        assertThat(requested).isEmpty();
        background.forEach(Runnable::run);

        assertThat(requested).containsExactly("java.util.Timer", "java.util.BitSet", "java.util.Stack");
    }

    @ParameterizedTest
    @CsvSource({", , true", "postgresql, , false", "postgresql, always, true", ", when-needed, false"})
    void loadsTheClassesOfThePortOnlyIfItAlwaysOpens(String cluster, String port, boolean isLoaded) {
        lists.put(LIST + "-port", "java.util.Timer");
        if (cluster != null) {
            environment.setProperty("inlay.cluster.store", cluster);
        }
        if (port != null) {
            environment.setProperty("inlay.start.port", port);
        }

        begin();
        background.forEach(Runnable::run);

        assertThat(requested.contains("java.util.Timer")).isEqualTo(isLoaded);
    }

    @Test
    void aMemberOfAClusterLoadsNoDriverForFiles() {
        lists.put(LIST, "org.sqlite.JDBC\njava.util.BitSet");
        environment.setProperty("inlay.cluster.store", "postgresql");

        begin();
        background.forEach(Runnable::run);

        assertThat(requested).containsExactly("java.util.BitSet");
    }

    @Test
    void runsNoStaticInitializer() {
        lists.put(LIST, WithInitializer.class.getName());

        begin();
        background.forEach(Runnable::run);

        assertThat(requested).containsExactly(WithInitializer.class.getName());
        assertThat(IS_INITIALIZED).isFalse();
    }

    @Test
    void continuesAfterAClassThatIsMissingOrBroken() {
        lists.put(LIST, "example.Missing\nexample.Broken\njava.util.BitSet\n");

        begin();
        background.forEach(Runnable::run);

        assertThat(requested).containsExactly("example.Missing", "example.Broken", "java.util.BitSet");
    }

    @Test
    void stopsWhenTheApplicationIsReady() {
        lists.put(LIST, "java.util.BitSet");

        begin();
        listener.onApplicationEvent(new ApplicationReadyEvent(application, NO_ARGUMENTS, null, Duration.ZERO));
        background.get(0).run();

        assertThat(requested).isEmpty();
    }

    @Test
    void stopsWhenTheStartHasFailed() {
        lists.put(LIST, "java.util.BitSet");

        begin();
        listener.onApplicationEvent(
                new ApplicationFailedEvent(application, NO_ARGUMENTS, null, new IllegalStateException()));
        background.get(0).run();

        assertThat(requested).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"inlay.enabled, false", "spring.backgroundpreinitializer.ignore, true", "spring.context.exit, onRefresh"
    })
    void startsNoThreadIfAPropertyRulesItOut(String name, String value) {
        environment.setProperty(name, value);

        begin();

        assertThat(background).isEmpty();
    }

    private void begin() {
        listener.onApplicationEvent(
                new ApplicationEnvironmentPreparedEvent(null, application, NO_ARGUMENTS, environment));
    }

    static final class WithInitializer {
        static {
            IS_INITIALIZED.set(true);
        }
    }

    private final class RecordingLoader extends ClassLoader {

        RecordingLoader() {
            super(ClassPreloadListenerTests.class.getClassLoader());
        }

        @Override
        public Class<?> loadClass(String name) throws ClassNotFoundException {
            requested.add(name);
            if (name.equals("example.Broken")) {
                throw new NoClassDefFoundError("example/Superclass");
            }
            return super.loadClass(name);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            String list = lists.get(name);
            return list == null ? null : new ByteArrayInputStream(list.getBytes(StandardCharsets.UTF_8));
        }
    }
}
