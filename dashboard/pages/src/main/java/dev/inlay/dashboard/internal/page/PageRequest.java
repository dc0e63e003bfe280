package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.message.MessageHeaders;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * A request, apart from the server that has received it.
 *
 * @param uri the encoded path and query, from the root of the dashboard on
 * @param form reads the submitted form, with the first value of each field. It is empty or fails if the form exceeds the limit of the server
 */
public record PageRequest(HttpVerb method, String uri, MessageHeaders headers, Mono<Map<String, String>> form) {

    /** The fields of a form in the body of a request. */
    public static Map<String, String> decodeForm(byte[] body) {
        return PageParameters.ofForm(body);
    }

    public String path() {
        int end = uri.indexOf('?');
        return end < 0 ? uri : uri.substring(0, end);
    }
}
