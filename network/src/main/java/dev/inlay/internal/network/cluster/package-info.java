/** The certificates of the members of a cluster. */
@NullMarked
package dev.inlay.internal.network.cluster;

import org.jspecify.annotations.NullMarked;
