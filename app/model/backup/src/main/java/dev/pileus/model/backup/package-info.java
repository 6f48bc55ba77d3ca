/// Takes, keeps and restores backups of a cluster; each job has a subfolder. `store`, `restic` and
/// `location` keep backups, `run`, `pause` and `export` take them, and `job`, `retention`, `worth`
/// and `proof` schedule, prune, judge and test them. `restore`, `files` and `putback` bring data
/// back.
@NullMarked
package dev.pileus.model.backup;

import org.jspecify.annotations.NullMarked;
