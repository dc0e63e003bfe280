package dev.inlay.component.local.internal.binding;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.text.PaddedBase64;
import dev.inlay.internal.text.QuotedText;
import java.util.Objects;

/** Finds the content of a file in the data of a request. Thread-safe. */
final class FileContent {

    static final String DECODE = "decodeBase64";

    private final String ofManifest;

    FileContent(ComponentContext context) {
        this.ofManifest = Objects.toString(context.metadata().find(DECODE), "");
    }

    /** @throws BindingException if the data should be base64 and are not, or if nothing says whether they are */
    byte[] of(BindingRequest request, DataOrigin origin) {
        String ofRequest = request.metadata().getOrDefault(DECODE, "");
        String choice = ofRequest.isEmpty() ? ofManifest : ofRequest;
        byte[] data = request.data();
        if (choice.isEmpty() || !BooleanText.ofMetadata(DECODE, choice)) {
            byte[] content = origin.mayBeQuoted() ? QuotedText.unquote(data) : data;
            // Dapr decodes such data, so its callers may mean either.
            if (choice.isEmpty() && origin.isOfApi() && content.length > 0 && PaddedBase64.decode(content) != null) {
                throw invalidRequest(
                        "the data can be text or base64 (cure: decodeBase64 in the manifest or in the request, true to"
                                + " decode them or false to store them as they are)");
            }
            return content;
        }
        byte[] decoded = PaddedBase64.decode(QuotedText.unquote(data));
        if (decoded == null) {
            throw invalidRequest("the data are not base64, but decodeBase64 is set");
        }
        return decoded;
    }
}
