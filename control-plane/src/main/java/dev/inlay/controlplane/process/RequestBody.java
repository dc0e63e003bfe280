package dev.inlay.controlplane.process;

import java.io.ByteArrayOutputStream;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/** Reads the bodies of requests without using more memory than allowed. */
public final class RequestBody {

    private RequestBody() {}

    /** The whole body. If it is longer than the maximum, the result is, too, but the rest is missing. */
    public static Mono<byte[]> read(HttpServerRequest request, int maxBytes) {
        return request.receive()
                .asByteArray()
                .reduceWith(ByteArrayOutputStream::new, (all, part) -> {
                    if (all.size() <= maxBytes) {
                        all.writeBytes(part);
                    }
                    return all;
                })
                .map(ByteArrayOutputStream::toByteArray);
    }
}
