/** The settings of a cluster, and the move of data into it. */
@NullMarked
package dev.inlay.spring.internal.cluster;

import org.jspecify.annotations.NullMarked;
