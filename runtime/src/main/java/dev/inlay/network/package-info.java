/** Connects a runtime to other instances and to the control plane. */
@NullMarked
package dev.inlay.network;

import org.jspecify.annotations.NullMarked;
