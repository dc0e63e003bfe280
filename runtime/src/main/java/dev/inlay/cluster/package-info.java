/** The settings and the status of a cluster, which instances form through their database. */
@NullMarked
package dev.inlay.cluster;

import org.jspecify.annotations.NullMarked;
