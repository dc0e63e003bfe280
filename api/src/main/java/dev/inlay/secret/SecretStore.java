package dev.inlay.secret;

import dev.inlay.component.ComponentCategory;
import dev.inlay.component.SecretSource;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The interface of secret store components. */
@ComponentCategory(SecretSource.CATEGORY)
public interface SecretStore extends SecretSource {

    /** The entries of all secrets, by name. */
    Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata);
}
