# Where the system's tools are too old, Orrery is built with the conda-forge packages in environment.yml.
# The link `environment` in the build folder records that choice for later runs.
# shellcheck disable=SC2154 # The launcher sets `root`, and choose_build_folder sets `build`.

environment='' # The folder of the environment that is in use, if any.

# A shell that was open during the installation does not have these programs on its PATH yet.
find_conda() {
    local program
    for program in "${MAMBA_EXE-}" micromamba mamba "${CONDA_EXE-}" conda \
        ~/.local/bin/micromamba ~/{miniforge3,miniconda3,anaconda3}/bin/conda; do
        if type -P "$program"; then return; fi
    done
    return 1
}

# A change to environment.yml changes this name, and so leads to a new environment.
environment_name() {
    echo "environment-$(cksum <"$root/environment.yml" | cut -d' ' -f1)"
}

# The environment is not in the checkout, because it cannot be moved, and because its files must not be on a
# Windows drive, which ignores the case of names.
environment_folder() {
    echo "${XDG_CACHE_HOME:-${HOME:-}/.cache}/orrery/$(environment_name)"
}

# Uses the linked environment, unless it was deleted or is outdated. Its compiler and its pkg-config find
# its libraries by themselves, so no slow activation script is needed.
use_environment() {
    [ -L "$build/environment" ] && [ -e "$build/environment/complete" ] || return 0
    local folder
    folder=$(readlink "$build/environment")
    [ "${folder##*/}" = "$(environment_name)" ] || return 0
    environment=$folder
    export PATH=$environment/bin:$PATH
    choose_packages
}

environment_is_lost() {
    [ -L "$build/environment" ] && [ -z "$environment" ]
}

# Records the environment to build with, or none. CMake has cached the paths of the previous tools.
link_environment() { # [FOLDER]
    local folder
    begin_build "$build"
    rm -f "$build/environment"
    for folder in "$build" "$build"/*/; do forget_configuration "$folder"; done
    if [ $# = 1 ]; then ln -s "$1" "$build/environment"; fi
    end_of_build
}

# The launcher and the doctor both give this advice.
advice_for_old_tools() {
    if find_conda >/dev/null; then
        echo "run './orrery --yes' to build with newer tools from conda-forge. This does not need root."
    else
        echo "newer tools are available from conda-forge, but neither conda nor micromamba is installed." \
            "Install Miniforge, which does not need root, then run ./orrery again." \
            "docs/install.md has the link, and also describes the course container."
    fi
}

# The packages are named on the command line, because conda, mamba and micromamba differ in how they read
# the file, and in whether they add the user's other channels.
create_environment() { # CONDA FOLDER
    local -a packages
    mapfile -t packages < <(sed -n 's/^  - //p' "$root/environment.yml")
    mkdir -p "${2%/*}" || refuse "${2%/*} is not writable. Set XDG_CACHE_HOME to a writable folder."
    begin_build "${2%/*}"
    if [ ! -e "$2/complete" ]; then
        rm -rf "$2"
        "$1" create --yes --prefix "$2" --override-channels --channel conda-forge "${packages[@]}" >&2 9>&- ||
            refuse "${1##*/} could not create the environment (see above). Fix that error, then try again."
        touch "$2/complete"
    fi
    end_of_build
}

# Returns once the tools that the build will use are new enough. Otherwise, it ends the launcher.
need_new_tools() {
    [ -z "$environment" ] || return 0
    local too_old conda folder
    too_old=$(list_too_old)
    if [ -z "$too_old" ]; then
        if environment_is_lost; then link_environment; fi
        return
    fi
    say "$too_old"
    conda=$(find_conda) || refuse "$(advice_for_old_tools)"
    folder=$(environment_folder)
    say "${conda##*/} can install newer tools from conda-forge in $folder. They take about 2 GB."
    user_agrees || refuse "$(advice_for_old_tools)"
    create_environment "$conda" "$folder"
    link_environment "$folder"
    use_environment
    say "Orrery now builds with the tools in $folder. You do not need to activate them."
}
