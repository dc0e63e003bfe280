/** Calls between the members of a cluster as rows of their database; see decision 0055. */
@NullMarked
package dev.inlay.internal.cluster.mailbox;

import org.jspecify.annotations.NullMarked;
