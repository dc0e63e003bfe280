package dev.inlay.spring.internal.libraries;

import dev.inlay.spring.internal.EnabledProperty;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Names a conflict of libraries at the start, because gRPC loads its transport only for the first connection. An application that
 * uses no gRPC works in spite of the conflict, so this is a warning.
 */
final class LibraryListener implements ApplicationListener<ApplicationPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        Environment environment = event.getApplicationContext().getEnvironment();
        if (!EnabledProperty.isEnabled(environment)) {
            return;
        }
        Libraries libraries = new Libraries();
        List<String> cures = libraries.cures();
        if (cures.isEmpty()) {
            return;
        }
        LoggerFactory.getLogger(LibraryListener.class)
                .warn(
                        "The versions of these libraries conflict, so calls with gRPC can fail, also those between"
                                + " applications. {}{}",
                        String.join(" ", cures),
                        libraries.list());
    }
}
