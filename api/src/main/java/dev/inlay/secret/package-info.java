/**
 * Read access to secrets in stores such as Vault, Kubernetes secrets, files and environment variables.
 *
 * <p>The auto-configured {@link dev.inlay.secret.SecretClient} reads a secret from a configured store, which is named
 * {@code vault} here:
 *
 * <pre>{@code
 * Mono<Map<String, String>> key = secrets.get("vault", "payment-key");
 * return key.map(entries -> entries.get("payment-key"));
 * }</pre>
 *
 * <p>Spring MVC code uses {@link dev.inlay.secret.SecretClient#blocking()}. {@link dev.inlay.secret.SecretStore} is for
 * the authors of new stores. The guide is {@code docs/secrets.md}.
 */
@NullMarked
package dev.inlay.secret;

import org.jspecify.annotations.NullMarked;
