/** The internal port, and the connections to those of other instances. */
@NullMarked
package dev.inlay.internal.network.peer;

import org.jspecify.annotations.NullMarked;
