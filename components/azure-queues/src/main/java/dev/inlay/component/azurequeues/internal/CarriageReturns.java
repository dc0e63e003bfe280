package dev.inlay.component.azurequeues.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpPipelineNextPolicy;
import com.azure.core.http.HttpPipelinePosition;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.HttpPipelinePolicy;
import com.azure.core.util.BinaryData;
import reactor.core.publisher.Mono;

/** Escapes the carriage returns that the SDK writes into XML as they are, and that an XML parser would turn into line feeds. */
final class CarriageReturns implements HttpPipelinePolicy {

    @Override
    public Mono<HttpResponse> process(HttpPipelineCallContext context, HttpPipelineNextPolicy next) {
        BinaryData body = context.getHttpRequest().getBodyAsBinaryData();
        if (body != null) {
            context.getHttpRequest()
                    .setBody(new String(body.toBytes(), UTF_8)
                            .replace("\r", "&#13;")
                            .getBytes(UTF_8));
        }
        return next.process();
    }

    /** Before the request is signed, with its length. */
    @Override
    public HttpPipelinePosition getPipelinePosition() {
        return HttpPipelinePosition.PER_CALL;
    }
}
