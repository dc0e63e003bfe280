package dev.inlay.component;

/** An item of {@code spec.metadata}, or of a similar list: a name, and a value or a reference to one. */
public sealed interface MetadataItem {

    /** The name of the field. */
    String name();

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
