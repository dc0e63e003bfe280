package dev.inlay.component;

import java.util.Map;
import reactor.core.publisher.Mono;

/** Resolves the secret references of other components. Implemented by secret stores. */
@ComponentCategory(SecretSource.CATEGORY)
public interface SecretSource extends Component {

    /** The category of secret stores: the first part of their types. */
    String CATEGORY = "secretstores";

    /**
     * The entries of a secret; empty if it does not exist. Most stores have one entry, with the name of the secret.
     *
     * @param metadata the request's metadata, as {@code namespace} or {@code version_id}
     */
    Mono<Map<String, String>> get(String name, Map<String, String> metadata);
}
