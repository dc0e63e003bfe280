/** The scheduler of an application whose instances share a database. */
@NullMarked
package dev.inlay.job.internal.cluster;

import org.jspecify.annotations.NullMarked;
