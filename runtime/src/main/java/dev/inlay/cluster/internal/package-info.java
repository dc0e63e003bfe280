/** Instances that form a cluster through their database. No API. */
@NullMarked
package dev.inlay.cluster.internal;

import org.jspecify.annotations.NullMarked;
