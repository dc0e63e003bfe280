package dev.inlay.internal.component;

/**
 * A resolved secret in the place of a manifest's value. It is used without resolving templates, and {@link #toString()}
 * hides it.
 *
 * @param secretName the secret's name
 */
public record SecretValue(String text, String secretName) {

    @Override
    public String toString() {
        return "…";
    }
}
