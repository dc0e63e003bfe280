/** Reads certificates, keys and SPIFFE ids. */
@NullMarked
package dev.inlay.internal.identity;

import org.jspecify.annotations.NullMarked;
