/** The identity of a program: SPIFFE certificates issued by sentry, trust anchors, and TLS between programs. */
@NullMarked
package dev.inlay.internal.network.identity;

import org.jspecify.annotations.NullMarked;
