package dev.inlay.controlplane.sentry;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.network.identity.Keys;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.text.ParseException;
import java.util.Base64;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the keys that sign tokens (RSA, 2048 bits) if there are none, else reads them.
 *
 * @param algorithm the signature algorithm of tokens
 * @param keyId the key id in tokens; empty for the thumbprint of the key
 */
record JwtKeys(JWSAlgorithm algorithm, String keyId) {

    private static final Logger LOG = LoggerFactory.getLogger(SentryLogScopes.CA);

    /**
     * Adds new keys to a bundle without any. A bundle with only one of the two parts is not changed, because that part
     * may be in use.
     */
    StoredBundle addMissingKeys(StoredBundle bundle) {
        if (bundle.part(Part.JWT_KEY).isPresent() || bundle.part(Part.JWKS).isPresent()) {
            return bundle;
        }
        LOG.info("No signing key for tokens is stored: creating a new one");
        KeyPair keys = KeyAlgorithm.RSA.generate();
        if (!(keys.getPublic() instanceof RSAPublicKey publicKey)) {
            throw new IllegalStateException("this JVM does not create RSA public keys");
        }
        RSAKey withoutId = new RSAKey.Builder(publicKey).build();
        String id = keyId.isEmpty() ? thumbprint(withoutId) : keyId;
        RSAKey published = new RSAKey.Builder(publicKey)
                .keyID(id)
                .algorithm(algorithm)
                .keyUse(KeyUse.SIGNATURE)
                .build();
        return bundle.with(Part.JWT_KEY, Pem.of(keys.getPrivate())).with(Part.JWKS, new JWKSet(published).toString());
    }

    /** @throws IllegalArgumentException if the two parts do not match */
    JwtSigner signer(StoredBundle bundle) {
        try {
            JWKSet published = JWKSet.parse(bundle.part(Part.JWKS).orElse(""));
            if (published.getKeys().isEmpty()) {
                throw new IllegalArgumentException("JWKS doesn't contain any keys");
            }
            JWK key = selectKey(published);
            PrivateKey privateKey = Pem.privateKey(bundle.part(Part.JWT_KEY).orElse(""));
            JwtSigner signer = new JwtSigner(privateKey, algorithm, key.getKeyID());
            if (!(key instanceof AsymmetricJWK publicKey) || !Keys.isKeyPair(publicKey.toPublicKey(), privateKey)) {
                throw new IllegalArgumentException(
                        "JWKS doesn't contain the public key of the JWT signing key (expected:"
                                + " both parts of one pair, or neither, to have them made)");
            }
            return signer;
        } catch (ParseException | JOSEException e) {
            throw new IllegalArgumentException("failed to parse JWKS: " + e.getMessage(), e);
        }
    }

    private JWK selectKey(JWKSet published) {
        if (!keyId.isEmpty()) {
            JWK named = published.getKeyByKeyId(keyId);
            if (named == null) {
                throw new IllegalArgumentException(
                        "JWKS doesn't contain a key with user-provided key ID \"" + keyId + "\"");
            }
            return named;
        }
        if (published.getKeys().size() == 1) {
            return published.getKeys().get(0);
        }
        return published.getKeys().stream()
                .filter(key -> thumbprint(key).equals(key.getKeyID()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "JWKS doesn't contain a key with matching key ID (expected: --jwt-key-id, if ids are not"
                                + " thumbprints)"));
    }

    private static String thumbprint(JWK key) {
        try {
            return Base64.getEncoder().encodeToString(key.computeThumbprint().decode());
        } catch (JOSEException e) {
            throw new IllegalArgumentException("a key of the JWKS has no thumbprint: " + e.getMessage(), e);
        }
    }
}
