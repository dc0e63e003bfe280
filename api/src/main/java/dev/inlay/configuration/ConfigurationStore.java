package dev.inlay.configuration;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The interface of configuration store components. A store only reports which keys have changed. The runtime reads their items when
 * the subscriber is ready for them, and watches again after a lost connection.
 *
 * <p>In both methods, no keys mean all keys, and the metadata are those of the application's request.
 */
@ComponentCategory("configuration")
public interface ConfigurationStore extends Component {

    /** The current items by key, without the keys that do not exist. Never completes empty. */
    Mono<Map<String, ConfigurationItem>> get(Set<String> keys, Map<String, String> metadata);

    /**
     * Reports changes until it is cancelled. Each element has the keys that may have been set or deleted, and is empty if any key may
     * have. Other keys than the requested ones are ignored.
     *
     * <p>The first element is empty, and says that every later change will be reported. As soon as that no longer holds, as after the
     * loss of a connection, the result must end or fail, or have another empty element. The runtime requests all elements at once.
     */
    Flux<Set<String>> watch(Set<String> keys, Map<String, String> metadata);
}
