package dev.inlay.spring.internal.web;

import dev.inlay.message.InvokeRequest;
import java.io.IOException;
import java.util.List;
import org.springframework.core.io.Resource;
import reactor.core.publisher.Mono;

/** Tells whether the application has a route for a request, without sending that request. Thread-safe. */
public interface Routes {

    enum Presence {
        PRESENT,
        ABSENT,

        /** Spring has none, but a filter of the application may respond to the request itself. */
        FILTERED,

        /** The lookup cannot tell, as below a context path. */
        UNKNOWN
    }

    /** Must be subscribed to on a thread that may block, because Spring may create a lazy controller. */
    Mono<Presence> find(InvokeRequest request);

    /** Whether a handler for static resources has a file for the request. Only the two documents of the start can be files. */
    static boolean hasFile(List<Resource> locations, String path) {
        if (!path.equals("/dapr/config") && !path.equals("/dapr/subscribe")) {
            return false;
        }
        return locations.stream().anyMatch(location -> {
            try {
                return location.createRelative(path.substring(1)).isReadable();
            } catch (IOException absent) {
                return false;
            }
        });
    }

    /** Whether a filter is one of Spring, of the web server or of Inlay, which serve none of Dapr's routes. */
    static boolean isFrameworkFilter(String className) {
        return !className.endsWith(".DelegatingFilterProxy")
                && List.of(
                                "org.springframework.",
                                "org.apache.tomcat.",
                                "org.eclipse.jetty.",
                                "io.undertow.",
                                "dev.inlay.spring.internal.",
                                "dev.inlay.spring.dashboard.internal.")
                        .stream()
                        .anyMatch(className::startsWith);
    }
}
