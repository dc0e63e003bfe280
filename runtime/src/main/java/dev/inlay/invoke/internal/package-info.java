/** What calls of external HTTP services share. */
@NullMarked
package dev.inlay.invoke.internal;

import org.jspecify.annotations.NullMarked;
