/** The HTTP server: access control, routes and static files. */
@NullMarked
package io.myriad.dashboard.web;

import org.jspecify.annotations.NullMarked;
