/** How BlockHound watches Inlay's own tests. No API. */
@NullMarked
package dev.inlay.blockhound.internal;

import org.jspecify.annotations.NullMarked;
