package dev.inlay.component.azureblobs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.storage.blob.models.BlobHttpHeaders;
import dev.inlay.internal.text.PaddedBase64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The HTTP headers and the metadata that a blob gets from the metadata of a request. */
final class BlobAttributes {

    private static final Pattern NOT_IN_NAME = Pattern.compile("[^A-Za-z0-9]");
    private static final Pattern NOT_IN_VALUE = Pattern.compile("[^ -~]");

    final BlobHttpHeaders headers = new BlobHttpHeaders();
    final Map<String, String> metadata = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @throws IllegalArgumentException for a value that Azure would refuse */
    BlobAttributes(Map<String, String> request) {
        request.forEach((name, value) -> {
            if (!value.isEmpty()) {
                add(name, value);
            }
        });
    }

    private void add(String name, String value) {
        switch (name.toLowerCase(Locale.ROOT)) {
            case "contenttype" -> headers.setContentType(header(name, value));
            case "contentencoding" -> headers.setContentEncoding(header(name, value));
            case "contentlanguage" -> headers.setContentLanguage(header(name, value));
            case "contentdisposition" -> headers.setContentDisposition(header(name, value));
            case "cachecontrol" -> headers.setCacheControl(header(name, value));
            case "contentmd5" -> {
                byte[] hash = PaddedBase64.decode(value.getBytes(UTF_8));
                if (hash == null || hash.length != 16) {
                    throw new IllegalArgumentException(name + " is not valid (expected: 16 bytes in base64)");
                }
                headers.setContentMd5(hash);
            }
            default -> {
                // Dapr drops the same characters, so both store the same.
                String legal = NOT_IN_NAME.matcher(name).replaceAll("");
                if (legal.isEmpty() || Character.isDigit(legal.charAt(0))) {
                    throw new IllegalArgumentException(
                            "'" + name
                                    + "' cannot be the name of a blob's metadata (expected: a name that begins with an ASCII letter)");
                }
                metadata.put(legal, NOT_IN_VALUE.matcher(value).replaceAll("").strip());
            }
        }
    }

    private static String header(String name, String value) {
        if (NOT_IN_VALUE.matcher(value).find()) {
            throw new IllegalArgumentException(
                    name + " cannot be an HTTP header (expected: printable ASCII characters)");
        }
        return value.strip();
    }
}
