package dev.inlay.spring.internal.invoke;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.spring.internal.message.HeaderConverter;
import java.net.URI;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

/** Creates {@link InvokeRequest}s from the parts of a request of Spring's HTTP clients. */
final class InvokeRequests {

    private InvokeRequests() {}

    /** @param uri the URI whose path and query to use; its host is ignored */
    static InvokeRequest create(String appId, HttpMethod method, URI uri, HttpHeaders headers, MessageBody body) {
        String path = uri.getRawPath() == null ? "" : uri.getRawPath();
        String query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        return new InvokeRequest(appId, method.name(), path, query, HeaderConverter.toMessageHeaders(headers), body);
    }
}
