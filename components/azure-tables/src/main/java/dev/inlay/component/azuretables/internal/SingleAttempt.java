package dev.inlay.component.azuretables.internal;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpPipelineNextPolicy;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.RetryPolicy;
import reactor.core.publisher.Mono;

/**
 * Replaces the SDK's retries, which log each failure as an error. It also keeps XML from the SDK, as in the response to a wrong key: the
 * SDK would need jackson-dataformat-xml for it, and without that library the failure would not name the service's reason.
 */
final class SingleAttempt extends RetryPolicy {

    @Override
    public Mono<HttpResponse> process(HttpPipelineCallContext context, HttpPipelineNextPolicy next) {
        return next.process().doOnNext(response -> {
            if (String.valueOf(response.getHeaderValue(HttpHeaderName.CONTENT_TYPE))
                    .matches("(?i)[^;]*xml.*")) {
                throw new HttpResponseException("the response is XML", response);
            }
        });
    }
}
