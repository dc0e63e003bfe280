/** Copies the data of an application from its former stores into a cluster. Start at {@link dev.inlay.internal.cluster.move.DataMove}. */
@NullMarked
package dev.inlay.internal.cluster.move;

import org.jspecify.annotations.NullMarked;
