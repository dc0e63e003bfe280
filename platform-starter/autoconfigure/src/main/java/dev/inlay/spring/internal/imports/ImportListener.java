package dev.inlay.spring.internal.imports;

import dev.inlay.spring.internal.EnabledProperty;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.PropertySource;

/** Reads the stores of the imports that {@link ImportResolver} has marked. Without one, it loads no other class. */
final class ImportListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        List<String> locations = new ArrayList<>();
        for (PropertySource<?> source : event.getEnvironment().getPropertySources()) {
            if (source.getName().startsWith(ImportResolver.MARK)) {
                locations.add(0, source.getName().substring(ImportResolver.MARK.length()));
            }
        }
        if (!locations.isEmpty() && EnabledProperty.isEnabled(event.getEnvironment())) {
            BlockingImporter.importAll(locations, event.getEnvironment(), event.getSpringApplication());
        }
    }

    /** After the listeners that isolate tests and get the manifests of {@code inlay run}, and before the log levels are read. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 17;
    }
}
