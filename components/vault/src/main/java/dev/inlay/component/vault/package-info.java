/** Secrets from HashiCorp Vault. */
@NullMarked
package dev.inlay.component.vault;

import org.jspecify.annotations.NullMarked;
