package io.myriad.hollow.preflight;

import java.util.Set;
import java.util.regex.Pattern;

/** What is known about the contents of the busybox image. */
public final class Busybox {
    private static final Set<String> DIRECTORIES = Set.of("/", "/bin", "/dev", "/etc", "/home", "/root", "/tmp", "/usr",
            "/var");
    private static final Set<String> FILES = Set.of("/etc/passwd", "/etc/group");
    private static final Pattern PROGRAM_PATH = Pattern.compile("(/usr)?(/local)?/s?bin/[^/]+");
    private static final Pattern SYSTEM_PATH = Pattern.compile("/(dev|etc|lib|lib64|proc|sys|usr|var)(/|$)");
    /** The names of its programs, and of the built-in commands of its shell that the simulated shell lacks. */
    private static final Set<String> PROGRAMS = Set.of("""
            acpid add-shell addgroup adduser adjtimex alias ar arch arp arping ascii awk base32 basename bc beep bg
            blkdiscard blkid blockdev bootchartd brctl bunzip2 busybox bzcat bzip2 cal chat chattr chdir chgrp chmod
            chown chpasswd chpst chroot chrt chvt cksum clear cmp comm conspy cpio crc32 crond crontab cryptpw cttyhack
            cut dc dd deallocvt delgroup deluser depmod devmem df dhcprelay diff dirname dmesg dnsd dnsdomainname
            dos2unix dpkg dpkg-deb du dumpkmap dumpleases ed egrep eject envdir envuidgid ether-wake expand factor
            fakeidentd fallocate fatattr fbset fbsplash fdflush fdformat fdisk fg fgconsole fgrep find findfs flock fold
            free freeramdisk fsck fsck.minix fsfreeze fstrim fsync ftpd ftpget ftpput fuser getconf getfattr getopt
            getopts getty groups gunzip gzip halt hash hd hdparm help hexdump hexedit history hostid httpd hush hwclock
            i2cdetect i2cdump i2cget i2cset i2ctransfer ifconfig ifdown ifenslave ifplugd ifup inetd init insmod install
            ionice iostat ip ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule iptunnel jobs kbd_mode killall
            killall5 klogd last less let link linux32 linux64 linuxrc ln loadfont loadkmap logger login logname logread
            losetup lpd lpq lpr lsattr lsmod lsof lspci lsscsi lsusb lzcat lzma lzop makedevs makemime man md5sum mdev
            mesg microcom mim mkdosfs mke2fs mkfifo mkfs.ext2 mkfs.minix mkfs.vfat mknod mkpasswd mkswap mktemp modinfo
            modprobe more mount mountpoint mpstat mt nameif nanddump nandwrite nbd-client nc netstat nice nl nmeter
            nohup nologin nproc nsenter nslookup ntpd nuke od openvt partprobe passwd paste patch pgrep pidof ping ping6
            pipe_progress pivot_root pkill pmap popmaildir poweroff powertop ps pscan pstree pwdx raidautorun rdate rdev
            readahead readlink readprofile realpath reboot reformime remove-shell renice reset resize resume rev rmdir
            rmmod route rpm rpm2cpio rtcwake run-init run-parts runlevel runsv runsvdir rx script scriptreplay sed
            seedrng sendmail setarch setconsole setfattr setfont setkeycodes setlogcons setpriv setserial setsid
            setuidgid sha1sum sha256sum sha3sum sha512sum showkey shred shuf slattach smemcap softlimit sort split
            ssl_client start-stop-daemon stat strings stty su sulogin sum sv svc svlogd svok swapoff swapon switch_root
            sync sysctl syslogd tac taskset tc tcpsvd tee telnet telnetd tftp tftpd time times top tr traceroute
            traceroute6 tree truncate ts tsort tty ttysize tunctl type ubiattach ubidetach ubimkvol ubirename ubirmvol
            ubirsvol ubiupdatevol udhcpc udhcpc6 udhcpd udpsvd uevent ulimit umask umount unalias uname uncompress
            unexpand uniq unix2dos unlink unlzma unshare unxz unzip uptime users usleep uudecode uuencode vconfig vi
            vlock volname w wall watch watchdog wget which who whois xargs xxd xz xzcat yes zcat zcip
            [ [[ ash base64 cat cp date echo env expr false grep head hostname id kill ls mkdir mv printenv printf pwd
            rm seq sh sleep tail tar test timeout touch true wc whoami
            """.strip().split("\\s+", -1));

    private Busybox() {}

    /** Whether some version of BusyBox has a program of this name. */
    public static boolean has(String program) {
        return PROGRAMS.contains(program);
    }

    /** Returns what the image has at a normalized absolute path. Programs that it has are reported as unknown. */
    static FileInfo find(String path) {
        if (DIRECTORIES.contains(path)) {
            return FileInfo.DIRECTORY;
        }
        if (FILES.contains(path)) {
            return FileInfo.PLAIN_FILE;
        }
        boolean possible = PROGRAM_PATH.matcher(path).matches()
                ? has(path.substring(path.lastIndexOf('/') + 1))
                : SYSTEM_PATH.matcher(path).lookingAt();
        return possible ? FileInfo.UNKNOWN : FileInfo.ABSENT;
    }
}
