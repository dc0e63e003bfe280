package dev.inlay.component.middleware.internal.oauth;

/** Converts the scopes of a manifest, separated by commas, to the form of providers, separated by spaces. */
final class OAuthScopes {

    private OAuthScopes() {}

    static String of(String manifest) {
        return String.join(" ", manifest.split(","));
    }
}
