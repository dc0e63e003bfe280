package dev.inlay.internal.crypto;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.crypto.DataCipher;
import dev.inlay.crypto.KeyWrapAlgorithm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The line of a header that says how to decrypt the message.
 *
 * @param keyName empty if the message names no key
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Manifest(String keyName, KeyWrapAlgorithm algorithm, byte[] wrappedKey, DataCipher cipher, byte[] noncePrefix) {

    private static final JsonFactory JSON = new JsonFactory();

    byte[] toJson() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            if (!keyName.isEmpty()) {
                json.writeStringField("k", keyName);
            }
            json.writeNumberField("kw", algorithm.id());
            json.writeBinaryField("wfk", wrappedKey);
            json.writeNumberField("cph", cipher.id());
            json.writeBinaryField("np", noncePrefix);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Null if the line is no valid manifest. */
    static @Nullable Manifest parse(byte[] line) {
        try (JsonParser json = JSON.createParser(line)) {
            return json.nextToken() == JsonToken.START_OBJECT ? read(json) : null;
        } catch (IOException e) {
            return null;
        }
    }

    private static @Nullable Manifest read(JsonParser json) throws IOException {
        String keyName = "";
        KeyWrapAlgorithm algorithm = null;
        DataCipher cipher = null;
        byte[] wrappedKey = {};
        byte[] noncePrefix = {};
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "k" -> keyName = json.getValueAsString("");
                case "kw" -> algorithm = withId(KeyWrapAlgorithm.values(), KeyWrapAlgorithm::id, json.getIntValue());
                case "wfk" -> wrappedKey = json.getBinaryValue();
                case "cph" -> cipher = withId(DataCipher.values(), DataCipher::id, json.getIntValue());
                case "np" -> noncePrefix = json.getBinaryValue();
                default -> {}
            }
            json.skipChildren();
        }
        if (algorithm == null
                || cipher == null
                || wrappedKey.length == 0
                || noncePrefix.length != FileKey.NONCE_PREFIX_SIZE) {
            return null;
        }
        return new Manifest(keyName, algorithm, wrappedKey, cipher, noncePrefix);
    }

    private static <T> @Nullable T withId(T[] all, ToIntFunction<T> idOf, int id) {
        return Arrays.stream(all)
                .filter(each -> idOf.applyAsInt(each) == id)
                .findFirst()
                .orElse(null);
    }
}
