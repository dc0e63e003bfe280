package dev.inlay.spring.internal.serving;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Paths that other applications must not call. Requests to these paths, or to paths below them, get status 404. To
 * prevent a bypass, each request path is checked in all forms that a web server might decode and normalize it to.
 */
public final class HiddenPaths {

    private static final Logger LOG = LoggerFactory.getLogger(HiddenPaths.class);

    private final List<String> paths;

    /** @param paths non-empty paths with or without a leading slash */
    public HiddenPaths(List<String> paths) {
        this.paths = paths.stream().map(HiddenPaths::normalize).distinct().toList();
    }

    /** Returns a channel that passes all requests to the application except those to the hidden paths. */
    public AppChannel hideFrom(AppChannel application) {
        return new AppChannel() {
            @Override
            public Mono<InvokeResponse> invoke(InvokeRequest request) {
                return invokeUnlessHidden(application, request);
            }

            @Override
            public Mono<InvokeResponse> invokeRoute(InvokeRequest request) {
                return invokeUnlessHidden(application::invokeRoute, request);
            }

            @Override
            public boolean reportsRoutes() {
                return application.reportsRoutes();
            }
        };
    }

    private Mono<InvokeResponse> invokeUnlessHidden(AppChannel application, InvokeRequest request) {
        return Mono.defer(() -> {
            if (!isHidden(request)) {
                return application.invoke(request);
            }
            LOG.debug("Rejected {} /{}: other applications must not call this path", request.verb(), request.method());
            request.body().release();
            return Mono.just(new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()));
        });
    }

    /** Without streams, because every call passes here. */
    private boolean isHidden(InvokeRequest request) {
        for (String interpretation : request.path().interpretations()) {
            String path = normalize(interpretation);
            for (String hidden : paths) {
                if (path.startsWith(hidden)
                        && (path.length() == hidden.length() || path.charAt(hidden.length()) == '/')) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Removes path parameters (";name=value") and empty segments. */
    private static String normalize(String path) {
        if (path.indexOf(';') < 0 && !path.contains("//") && !path.startsWith("/") && !path.endsWith("/")) {
            return path;
        }
        return Arrays.stream(path.split("/"))
                .map(segment -> segment.indexOf(';') < 0 ? segment : segment.substring(0, segment.indexOf(';')))
                .filter(segment -> !segment.isEmpty())
                .collect(Collectors.joining("/"));
    }
}
