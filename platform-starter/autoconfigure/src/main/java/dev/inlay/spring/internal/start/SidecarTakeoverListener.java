package dev.inlay.spring.internal.start;

import dev.inlay.spring.internal.EnabledProperty;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/**
 * Replaces the sidecar that {@code inlay run} has started because the command, such as a script, did not show the
 * starter. When this connects to the socket of the run, the run stops the sidecar, and then responds with the variables
 * that it sets for an application with the starter: app id, manifests and ports.
 */
final class SidecarTakeoverListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    private static final String SOCKET_VARIABLE = "INLAY_RUN_SOCKET";

    private static final String VARIABLES = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

    /** Spring Boot binds names such as {@code INLAY_APP_ID} only in sources with this suffix. */
    private static final String SOURCE_NAME = "inlayRun-" + VARIABLES;

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ConfigurableEnvironment environment = event.getEnvironment();
        String socket = environment.getProperty(SOCKET_VARIABLE);
        if (!StringUtils.hasText(socket)
                || !EnabledProperty.isEnabled(environment)
                || environment.getProperty("inlay.isolated", Boolean.class, false)) {
            return;
        }
        try {
            SystemEnvironmentPropertySource source = new SystemEnvironmentPropertySource(SOURCE_NAME, takeOver(socket));
            MutablePropertySources sources = environment.getPropertySources();
            if (sources.contains(VARIABLES)) {
                // What a start script sets has priority, as over any variable that it inherits.
                sources.addAfter(VARIABLES, source);
            } else {
                sources.addLast(source);
            }
        } catch (IOException e) {
            // The log is not configured before the context exists.
            event.getSpringApplication()
                    .addInitializers(context -> LoggerFactory.getLogger(SidecarTakeoverListener.class)
                            .warn(
                                    "The app id and the manifests of inlay run are not used, because {} cannot be"
                                            + " reached ({}). Start the application with inlay run --sidecar=false",
                                    socket,
                                    e.getMessage()));
        }
    }

    /** Waits for at most the grace period of the run, after which that kills the sidecar. */
    private static Map<String, Object> takeOver(String socket) throws IOException {
        Properties response = new Properties();
        try (SocketChannel run = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            response.load(Channels.newInputStream(run));
        }
        if (response.isEmpty()) {
            throw new IOException("the run has ended");
        }
        Map<String, Object> variables = new HashMap<>();
        response.forEach((name, value) -> variables.put(name.toString(), value));
        return variables;
    }

    /** After {@link PropertyDefaultsListener}, which isolates tests, and before the log levels are read. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 16;
    }
}
