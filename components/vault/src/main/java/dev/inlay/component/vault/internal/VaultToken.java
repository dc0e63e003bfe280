package dev.inlay.component.vault.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The token for Vault: that of the manifest, or the one that is in a file at the time of a request. */
final class VaultToken {

    private static final int MAX_LENGTH = 16 << 10;

    /** Checked here, because the HTTP client would quote a value that no header can have. */
    private static final Pattern FORM = Pattern.compile("\\p{Graph}{1," + MAX_LENGTH + "}");

    private static final String EXPECTED = " (expected: one word of ASCII characters, as hvs.CAES...)";

    private final @Nullable String text;
    private final @Nullable String file;

    private VaultToken(@Nullable String text, @Nullable String file) {
        this.text = text;
        this.file = file;
    }

    static VaultToken of(ComponentMetadata metadata) {
        String text = metadata.find("vaultToken");
        String file = metadata.find("vaultTokenMountPath");
        if ((text == null) == (file == null)) {
            throw new InvalidComponentException("token mount path and token " + (text == null ? "not" : "both")
                    + " set (expected: one of the metadata fields 'vaultToken' and 'vaultTokenMountPath')");
        }
        if (text != null && !FORM.matcher(text.strip()).matches()) {
            throw new InvalidComponentException("metadata field 'vaultToken' is no token" + EXPECTED);
        }
        return new VaultToken(text == null ? null : text.strip(), file);
    }

    Mono<String> current() {
        return text != null ? Mono.just(text) : Mono.fromCallable(this::read).subscribeOn(Schedulers.boundedElastic());
    }

    private String read() {
        try (InputStream content = new FileInputStream(Objects.requireNonNull(file))) {
            String token = new String(content.readNBytes(2 * MAX_LENGTH), StandardCharsets.UTF_8).strip();
            if (!FORM.matcher(token).matches()) {
                throw new InlayException(CommonError.INTERNAL, "the file " + file + " has no token" + EXPECTED);
            }
            return token;
        } catch (IOException e) {
            throw new InlayException(
                    CommonError.INTERNAL, "the token for Vault cannot be read: " + ErrorMessages.of(e), e);
        }
    }

    /** Whether a token that is rejected now stays the same. An agent may be about to replace one in a file. */
    boolean isFixed() {
        return text != null;
    }

    /** Where it comes from. */
    @Override
    public String toString() {
        return file == null ? "the token in the metadata field 'vaultToken'" : "the token in " + file;
    }
}
