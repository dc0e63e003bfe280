/** Instances that form a cluster through their database. */
@NullMarked
package dev.inlay.internal.cluster;

import org.jspecify.annotations.NullMarked;
