/** Certificates for tests: an authority, and identities whose certificates can be replaced. */
@NullMarked
package dev.inlay.testkit.internal.identity;

import org.jspecify.annotations.NullMarked;
