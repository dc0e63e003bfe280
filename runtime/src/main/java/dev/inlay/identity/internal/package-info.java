/** Certificates and TLS contexts for other packages of the runtime. No API. */
@NullMarked
package dev.inlay.identity.internal;

import org.jspecify.annotations.NullMarked;
