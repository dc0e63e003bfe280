package dev.inlay.component.http.internal;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SynchronousSink;
import reactor.core.scheduler.Schedulers;

/** Decodes the body of an HTTP response that the server has compressed. */
final class GzipContent {

    private static final int PIECE_BYTES = 16 << 10;

    private GzipContent() {}

    /** As in Dapr, a caller that names encodings decodes the body itself. A range of a compressed body cannot be decoded. */
    static boolean needsDecoding(BindingRequest request, BindingResponse response) {
        String encoding = response.metadata().getOrDefault("Content-Encoding", "");
        return (encoding.equalsIgnoreCase("gzip") || encoding.equalsIgnoreCase("x-gzip"))
                && response.data().length > 0
                && !"206".equals(response.metadata().get("statusCode"))
                && request.metadata().keySet().stream()
                        .noneMatch(name -> name.startsWith("A") && name.equalsIgnoreCase("Accept-Encoding"));
    }

    /** The content in pieces, so that the subscriber can stop at its limit. */
    static Flux<byte[]> decode(BindingResponse response) {
        return Flux.using(
                        () -> new GZIPInputStream(new ByteArrayInputStream(response.data())),
                        content -> Flux.<byte[]>generate(sink -> readPiece(content, sink)))
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorMap(
                        IOException.class,
                        error -> BindingException.failed(
                                "the response is not valid gzip, although its Content-Encoding says so"
                                        + " (cure: the metadata Accept-Encoding, to get the body as it is)",
                                response.metadata()));
    }

    private static void readPiece(InputStream content, SynchronousSink<byte[]> sink) {
        try {
            byte[] piece = content.readNBytes(PIECE_BYTES);
            if (piece.length == 0) {
                sink.complete();
            } else {
                sink.next(piece);
            }
        } catch (IOException e) {
            sink.error(e);
        }
    }

    /** The metadata without the headers that describe the compressed body. */
    static Map<String, String> metadata(BindingResponse response) {
        Map<String, String> metadata = new HashMap<>(response.metadata());
        metadata.remove("Content-Encoding");
        metadata.remove("Content-Length");
        return metadata;
    }
}
