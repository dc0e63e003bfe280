package dev.inlay.spring.internal.start;

import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.spring.internal.EnabledProperty;
import dev.inlay.spring.internal.modules.ModuleCheck;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.Environment;

/**
 * Loads and verifies the classes that the starter adds to a start, on a thread of its own, while Spring reads the configuration.
 *
 * <p>It initializes no class. So it runs no code of a library, reads no system property before the application has set it, and cannot
 * deadlock with a static initializer on another thread. An outdated list only costs time.
 */
final class ClassPreloadListener implements ApplicationListener<SpringApplicationEvent> {

    /** Written by {@code StartupClassesTests}. Spring needs Actuator's classes before it creates the runtime. */
    private static final List<String> LISTS =
            List.of("META-INF/inlay/startup-classes-complete", "META-INF/inlay/startup-classes");

    /** Netty, gRPC and what else only the internal port needs. */
    private static final String PORT_LIST = "META-INF/inlay/startup-classes-port";

    private static final String SQLITE_DRIVER = "org.sqlite.";

    private final ClassLoader classes;
    private final BooleanSupplier isUseful;
    private final Executor background;
    private volatile boolean hasStartEnded;

    ClassPreloadListener() {
        this(
                ClassPreloadListener.class.getClassLoader(),
                ClassPreloadListener::isUsefulInThisJvm,
                task -> DetachedThreads.create(task, "inlay-preload").start());
    }

    ClassPreloadListener(ClassLoader classes, BooleanSupplier isUseful, Executor background) {
        this.classes = classes;
        this.isUseful = isUseful;
        this.background = background;
    }

    /** A test is isolated, and needs few of these classes. */
    private static boolean isUsefulInThisJvm() {
        return Runtime.getRuntime().availableProcessors() > 1
                && !NativeDetector.inNativeImage()
                && !TestDetector.isTest();
    }

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            if (isEnabled(prepared.getEnvironment()) && isUseful.getAsBoolean()) {
                hasStartEnded = false;
                preloadFor(prepared.getEnvironment());
            }
        } else if (event instanceof ApplicationReadyEvent || event instanceof ApplicationFailedEvent) {
            hasStartEnded = true;
        }
    }

    /** Not in a training run, because the JVM would write its class archive while the thread is still loading. */
    private static boolean isEnabled(Environment environment) {
        return EnabledProperty.isEnabled(environment)
                && !"true".equalsIgnoreCase(environment.getProperty("spring.backgroundpreinitializer.ignore"))
                && !environment.containsProperty("spring.context.exit");
    }

    private void preloadFor(Environment environment) {
        List<String> lists = new ArrayList<>(LISTS);
        if (ModuleCheck.HAS_NETWORK && !StartGuesses.mayKeepPortClosed(environment)) {
            lists.add(PORT_LIST);
        }
        boolean usesFiles = !StartGuesses.mayHaveCluster(environment);
        background.execute(() -> preload(lists, usesFiles));
    }

    private void preload(List<String> lists, boolean usesFiles) {
        try {
            for (String list : lists) {
                for (String name : read(list)) {
                    if (hasStartEnded) {
                        return;
                    }
                    if (usesFiles || !name.startsWith(SQLITE_DRIVER)) {
                        link(name);
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(ClassPreloadListener.class).debug("Classes are not loaded in advance", e);
        }
    }

    private List<String> read(String list) throws IOException {
        try (InputStream names = classes.getResourceAsStream(list)) {
            return names == null
                    ? List.of()
                    : new String(names.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.startsWith("#"))
                            .toList();
        }
    }

    private void link(String name) {
        try {
            // Reflection makes the JVM verify the class, which loads many of the classes that its code refers to.
            Constructor<?>[] unused = Class.forName(name, false, classes).getConstructors();
        } catch (ClassNotFoundException | LinkageError ignored) {
            // The application has another version of the library. If the start needs the class, it reports the error
            // itself.
        }
    }
}
