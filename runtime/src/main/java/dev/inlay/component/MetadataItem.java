package dev.inlay.component;

import dev.inlay.annotation.InternalApi;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.ScalarText;
import dev.inlay.internal.component.SecretValue;

/** An item of {@code spec.metadata}, or of a similar list: a name, and a value or a reference to one. */
public sealed interface MetadataItem {

    String name();

    /**
     * Reads an item. If it has several of them, the precedence is Dapr's: value, environment variable, secret.
     *
     * @param name the item's name; faults are added to {@code entry}
     */
    @InternalApi
    static MetadataItem read(String name, ManifestFields entry) {
        if (entry.raw("value") instanceof SecretValue secret) {
            return new Secret(name, secret.text(), secret.secretName());
        }
        String value = ScalarText.of(entry.raw("value"));
        String variable = entry.text("envRef");
        if (value.isEmpty() && !variable.isEmpty()) {
            return new EnvRef(name, variable);
        }
        ManifestFields reference = entry.child("secretKeyRef");
        String key = reference.text("key");
        // Some tools write unused references with an empty name and an empty key.
        boolean isEmpty = key.isEmpty() && ScalarText.of(reference.raw("name")).isEmpty();
        if (entry.has("secretKeyRef") && !isEmpty) {
            String secret = reference.requiredText("name", "redis-secret");
            return new SecretKeyRef(name, secret, key.isEmpty() ? secret : key);
        }
        return new Value(name, value);
    }

    /** A value in the manifest. It may contain templates such as {@code {appID}}. */
    record Value(String name, String value) implements MetadataItem {

        /** The name only, because the value may be secret. */
        @Override
        public String toString() {
            return name + "=…";
        }
    }

    /**
     * A secret that has been resolved already. Its value is used as it is, without templates.
     *
     * @param secretName the secret's name
     */
    record Secret(String name, String value, String secretName) implements MetadataItem {

        /** The name only, because the value is secret. */
        @Override
        public String toString() {
            return name + "=…";
        }
    }

    /**
     * A reference to a secret.
     *
     * @param secretName the secret's name in the store
     * @param key the key in the secret; by default the secret's name
     */
    record SecretKeyRef(String name, String secretName, String key) implements MetadataItem {}

    /** A reference to an environment variable. */
    record EnvRef(String name, String variable) implements MetadataItem {}
}
