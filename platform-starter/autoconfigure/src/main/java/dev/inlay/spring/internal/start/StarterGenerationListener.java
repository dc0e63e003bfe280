package dev.inlay.spring.internal.start;

import java.util.List;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Rejects a starter for another generation of Spring Boot, some of whose classes would be missing. */
public final class StarterGenerationListener
        implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ClassLoader classes = event.getSpringApplication().getClassLoader();
        check(
                SpringBootVersion.getVersion(),
                SpringFactoriesLoader.loadFactories(StarterGeneration.class, classes).stream()
                        .map(StarterGeneration::springBoot)
                        .toList());
    }

    /** After the log has been configured, which shows the failure. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    /**
     * Checks a starter.
     *
     * @param version the version of Spring Boot
     * @param generations the major versions for which there are starters
     * @throws WrongStarterException if the application has another starter than one for this version
     */
    static void check(String version, List<Integer> generations) {
        int major = Integer.parseInt(version.substring(0, version.indexOf('.')));
        if (!generations.equals(List.of(major))) {
            throw new WrongStarterException(version, major, generations);
        }
    }
}
