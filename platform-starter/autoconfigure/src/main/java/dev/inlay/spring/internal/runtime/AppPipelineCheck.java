package dev.inlay.spring.internal.runtime;

import dev.inlay.internal.message.AppMiddleware;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Refuses a guard in {@code appHttpPipeline}, which the starter does not put before the application. */
final class AppPipelineCheck {

    /** Other middleware may be meant for the calls to HTTP endpoints. */
    private static final Set<String> GUARDS =
            Set.of("middleware.http.bearer", "middleware.http.oauth2", "middleware.http.routerchecker");

    private AppPipelineCheck() {}

    static void run(AppMiddleware middleware) {
        Map<String, String> types = middleware.typesByName();
        if (types.isEmpty()) {
            return;
        }
        String problem = "The middleware " + types.keySet()
                + " of appHttpPipeline does not filter the calls that reach this application. With the starter, it filters only"
                + " calls to HTTP endpoints (cure: remove it, and check incoming calls with Spring Security or a filter)";
        if (types.values().stream().anyMatch(GUARDS::contains)) {
            throw new IllegalStateException(problem);
        }
        LoggerFactory.getLogger(AppPipelineCheck.class).warn(problem);
    }
}
