/** A scheduler that runs in an instance of the application, whether that is alone or in a cluster. */
@NullMarked
package dev.inlay.job.internal.embedded;

import org.jspecify.annotations.NullMarked;
