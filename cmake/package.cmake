# What is installed beside the programs, and what cpack makes of it all: a Debian package, and a tarball
# that runs from any folder, since the program looks for its labs and for orrery-node from where it lies.
set(told ${PROJECT_BINARY_DIR}/told)
file(MAKE_DIRECTORY ${told})
# The manual page and the completions come from the tables that the program itself reads words by.
add_custom_command(
    OUTPUT ${told}/orrery.1 ${told}/bash ${told}/zsh ${told}/fish
    COMMAND orrery-observer help --man > ${told}/orrery.1
    COMMAND orrery-observer completion bash > ${told}/bash
    COMMAND orrery-observer completion zsh > ${told}/zsh
    COMMAND orrery-observer completion fish > ${told}/fish
    DEPENDS orrery-observer
    VERBATIM)
add_custom_target(told ALL DEPENDS ${told}/orrery.1)

install(DIRECTORY labs DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery)
install(DIRECTORY starters DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery PATTERN __pycache__ EXCLUDE)
install(DIRECTORY ${ORRERY_PAGE_DIR}/data DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)
install(FILES ${told}/orrery.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
set(share ${CMAKE_INSTALL_DATADIR})
install(FILES ${told}/bash DESTINATION ${share}/bash-completion/completions RENAME orrery)
install(FILES ${told}/zsh DESTINATION ${share}/zsh/vendor-completions RENAME _orrery)
install(FILES ${told}/fish DESTINATION ${share}/fish/vendor_completions.d RENAME orrery.fish)

set(CPACK_GENERATOR DEB TGZ)
set(CPACK_PACKAGE_CONTACT "Orrery's maintainers <orrery@localhost>")
set(CPACK_PACKAGE_FILE_NAME ${PROJECT_NAME}-${PROJECT_VERSION}-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "It starts real processes, lets you break them, and shows every
message and every change of state as it happens.")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# Opened while the program runs, so that shlibdeps cannot see it.
set(CPACK_DEBIAN_PACKAGE_DEPENDS libwebsockets-evlib-uv)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS xdg-utils)
include(CPack)
