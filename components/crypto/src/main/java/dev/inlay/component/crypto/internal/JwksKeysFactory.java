package dev.inlay.component.crypto.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.crypto.CryptoProvider;
import java.time.Duration;
import java.util.List;

/** Creates {@code crypto.dapr.jwks}: the keys of a JSON Web Key Set in the manifest, in a file or at a URL. */
public class JwksKeysFactory implements ComponentFactory {

    @Override
    public String type() {
        return "crypto.dapr.jwks";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("jwks").asRequired().asSensitive(),
                MetadataField.duration("requestTimeout").withDefault("30s"),
                MetadataField.duration("minRefreshInterval").withDefault("10m"));
    }

    @Override
    public CryptoProvider create(ComponentContext context) {
        String location = context.metadata().get("jwks").strip();
        if (!location.startsWith("https://") && !location.startsWith("http://")) {
            return new LocalJwksKeys(location);
        }
        return new RemoteJwksKeys(
                location,
                duration(context, "requestTimeout", Duration.ofMillis(1), Duration.ofSeconds(30)),
                duration(context, "minRefreshInterval", Duration.ofSeconds(1), Duration.ofMinutes(10)),
                context.time());
    }

    /** Dapr takes the default for a value below the minimum. */
    private static Duration duration(ComponentContext context, String field, Duration minimum, Duration otherwise) {
        Duration given = context.metadata().duration(field, otherwise);
        return given.compareTo(minimum) < 0 ? otherwise : given;
    }

    /** The same by its name in Dapr's list of components. */
    public static final class ShortName extends JwksKeysFactory {

        @Override
        public String type() {
            return "crypto.jwks";
        }
    }
}
