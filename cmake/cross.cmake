# A toolchain file that builds for another processor with Debian's cross compiler. ORRERY_PROCESSOR is
# aarch64 or x86_64, and ORRERY_SYSROOT is the folder into which its libraries' packages were unpacked.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR ${ORRERY_PROCESSOR})
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES ORRERY_PROCESSOR ORRERY_SYSROOT)
set(triplet ${ORRERY_PROCESSOR}-linux-gnu)
set(CMAKE_C_COMPILER ${triplet}-gcc)
set(CMAKE_C_STANDARD_INCLUDE_DIRECTORIES ${ORRERY_SYSROOT}/usr/include ${ORRERY_SYSROOT}/usr/include/${triplet})
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${ORRERY_SYSROOT})
set(ENV{PKG_CONFIG_LIBDIR} ${ORRERY_SYSROOT}/usr/lib/${triplet}/pkgconfig:${ORRERY_SYSROOT}/usr/share/pkgconfig)
