/** The connection to the control plane. */
@NullMarked
package dev.inlay.spring.internal.kubernetes;

import org.jspecify.annotations.NullMarked;
