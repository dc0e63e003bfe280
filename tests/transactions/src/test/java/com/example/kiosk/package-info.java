/** An application whose MySQL database a release has written. */
@NullMarked
package com.example.kiosk;

import org.jspecify.annotations.NullMarked;
