/** How BlockHound watches Inlay's own tests. */
@NullMarked
package dev.inlay.internal.blockhound;

import org.jspecify.annotations.NullMarked;
