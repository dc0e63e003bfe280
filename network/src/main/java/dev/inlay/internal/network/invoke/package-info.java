/** Service invocation. */
@NullMarked
package dev.inlay.internal.network.invoke;

import org.jspecify.annotations.NullMarked;
