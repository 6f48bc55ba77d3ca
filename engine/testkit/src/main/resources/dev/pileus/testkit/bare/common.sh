# shellcheck shell=bash
# Functions of the other scripts, which lie in the directory of the hosts.
root=$(dirname "$0")
# shellcheck disable=SC2034 # boot.sh and enter.sh use it
restricted=(setpriv --bounding-set '-sys_time,-sys_module,-sys_boot')

# Prints the control group of a host in each hierarchy. Version 1 nests it in the caller's group, whose limits then apply;
# version 2 gives no controllers to the children of a group with processes.
groups_of() { # HOST
    local controllers own target type options
    while read -r _ target type options _; do
        if [ "$type" = cgroup2 ]; then
            echo "$target/${root##*/}-$1"
        elif [ "$type" = cgroup ]; then
            while IFS=: read -r _ controllers own; do
                [[ -z $controllers || ,$options, != *,$controllers,* ]] || echo "$target${own%/}/${root##*/}-$1"
            done </proc/self/cgroup
        fi
    done < <(grep ' /sys/fs/cgroup' /proc/self/mounts)
}

# Moves this shell into a control group. Moving one thread spares the kernel a global lock.
join_group() { # GROUP
    if [ -e "$1/tasks" ]; then echo 0 >"$1/tasks"; else echo 0 >"$1/cgroup.procs"; fi
}

# Kills the processes of control groups and removes the groups.
remove_groups() { # GROUP...
    local group left
    for _ in {1..1200}; do
        left=()
        for group; do [ ! -d "$group" ] || left+=("$group"); done
        [ ${#left[@]} -gt 0 ] || return 0
        find "${left[@]}" -name cgroup.procs -exec cat {} + 2>/dev/null | sort -u | grep -vx 0 | xargs -r kill -KILL 2>/dev/null
        find "${left[@]}" -name freezer.state -exec sh -c 'for state; do echo THAWED >"$state"; done' sh {} + 2>/dev/null
        find "${left[@]}" -depth -type d -delete 2>/dev/null || sleep 0.1
    done
    echo "Cannot remove ${left[*]}" >&2
    return 1
}

# Detaches the loop devices on files below a directory. The kernel reports their paths as the host saw them, so a file is
# recognized by its inode and name.
detach_loops() { # DIRECTORY
    local device autoclear inode file
    losetup --list --noheadings --output NAME,AUTOCLEAR,BACK-INO,BACK-FILE | while read -r device autoclear inode file; do
        if [ "$autoclear" = 0 ] && [ -n "$(find "$1" -inum "$inode" -name "${file##*/}" -print -quit 2>/dev/null)" ]; then
            losetup --detach "$device"
        fi
    done
}

# Adds or removes a loop device, for which losetup has no option. Adding fails if the number is taken.
loop_control() { # add|remove NUMBER
    perl -e 'open(my $control, "<", "/dev/loop-control") or die "$!\n";
        ioctl($control, $ARGV[0] eq "add" ? 0x4C80 : 0x4C81, $ARGV[1] + 0) or exit 1' "$1" "$2"
}
