package dev.inlay.spring.internal.libraries;

import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Names a conflict of libraries at the start, because gRPC loads its transport only for the first connection. An application that gets and makes
 * no calls works in spite of the conflict, so the start fails only if the gRPC API is asked for and cannot work.
 */
final class LibraryListener implements ApplicationListener<ApplicationPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        Libraries libraries = new Libraries();
        List<String> cures = libraries.cures();
        Environment environment = event.getApplicationContext().getEnvironment();
        if (cures.isEmpty() || "false".equalsIgnoreCase(environment.getProperty("inlay.enabled"))) {
            return;
        }
        if (libraries.hasMixedGrpc() && "true".equalsIgnoreCase(environment.getProperty("inlay.api.enabled"))) {
            loadTransport();
        }
        LoggerFactory.getLogger(LibraryListener.class)
                .warn(
                        "The versions of these libraries conflict, so calls with gRPC can fail, also those between"
                                + " applications. {}{}",
                        String.join(" ", cures),
                        libraries.list());
    }

    /** {@link LibraryFailureAnalyzer} explains the error if the transport does not fit the rest of gRPC. */
    private static void loadTransport() {
        try {
            Class.forName("io.grpc.netty.NettyClientTransport", false, LibraryListener.class.getClassLoader());
        } catch (LinkageError e) {
            // After an Error, Spring Boot would print a stack trace below its report.
            throw new IllegalStateException("gRPC cannot load its transport", e);
        } catch (ClassNotFoundException e) {
            // Another version of gRPC may have renamed the class, which proves no conflict.
        }
    }
}
