/** Secrets from HashiCorp Vault. */
@NullMarked
package dev.inlay.component.vault.internal;

import org.jspecify.annotations.NullMarked;
