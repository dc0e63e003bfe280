package dev.inlay.component.local.binding;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.internal.DataOrigin;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.text.BooleanText;
import dev.inlay.internal.text.PaddedBase64;
import dev.inlay.internal.text.QuotedText;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the content of a file in the data of a request. Thread-safe. */
final class FileContent {

    static final String DECODE = "decodeBase64";

    private static final Logger LOG = LoggerFactory.getLogger(FileContent.class);

    private final String displayName;
    private final String ofManifest;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    FileContent(ComponentContext context) {
        this.displayName = context.displayName();
        this.ofManifest = Objects.toString(context.metadata().find(DECODE), "");
    }

    /** @throws BindingException if the data should be base64, and are not */
    byte[] of(BindingRequest request, DataOrigin origin) {
        String ofRequest = request.metadata().getOrDefault(DECODE, "");
        String choice = ofRequest.isEmpty() ? ofManifest : ofRequest;
        byte[] data = request.data();
        if (choice.isEmpty()) {
            return guessed(data, origin);
        }
        if (!BooleanText.ofMetadata(DECODE, choice)) {
            return origin.mayBeQuoted() ? QuotedText.unquote(data) : data;
        }
        byte[] decoded = PaddedBase64.decode(QuotedText.unquote(data));
        if (decoded == null) {
            throw invalidRequest("the data are not base64, but decodeBase64 is set");
        }
        return decoded;
    }

    private byte[] guessed(byte[] data, DataOrigin origin) {
        return switch (origin) {
            case JSON, VERBATIM -> data;
            case BYTES -> guessedFromBytes(data);
            case TEXT, UNKNOWN -> {
                byte[] text = QuotedText.unquote(data);
                byte[] decoded = PaddedBase64.decode(text);
                if (decoded != null && decoded.length > 0) {
                    warnOfDecoding("a string");
                }
                yield Objects.requireNonNullElse(decoded, text);
            }
        };
    }

    /** Applications encode their bytes, because Dapr needs that. So what an encoder writes is decoded. */
    private byte[] guessedFromBytes(byte[] data) {
        byte[] decoded = PaddedBase64.decode(data);
        if (decoded == null
                || decoded.length == 0
                || !(Arrays.equals(data, Base64.getEncoder().encode(decoded))
                        || Arrays.equals(data, Base64.getMimeEncoder().encode(decoded)))) {
            return data;
        }
        warnOfDecoding("a byte[]");
        return decoded;
    }

    private void warnOfDecoding(String data) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "{}: {} is valid base64, and is stored decoded (cure: decodeBase64 in the manifest, true to decode"
                            + " all data or false to decode none)",
                    displayName,
                    data);
        }
    }
}
